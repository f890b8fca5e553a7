def of(score):
    return "high " if score > 40 else "low "
