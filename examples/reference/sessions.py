"""Groups each user's visits into sessions."""

from common import given, rows, write

times = {}
for user, _, time in rows():
    times.setdefault(user, []).append(int(time))
sessions = []
for user, all_times in times.items():
    last = None
    for time in sorted(all_times):
        if last is None or time - last > int(given.get("gap", 1800)):
            sessions.append([user, time, time, 0])
        sessions[-1][2:] = [time, sessions[-1][3] + 1]
        last = time
write(sorted(sessions))
