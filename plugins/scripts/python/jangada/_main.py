"""The main module of a task's process. It checks the interpreter, and gives the process the submitter's settings.

It imports nothing of the package before that, and runs on any version of Python 3, so that it can explain a mismatch.
"""


def _jangada_start(may_fork=False):
    import json
    import os
    import sys
    import time

    given = dict(os.environ)
    may_fork = may_fork and not sys.argv[1:] and given.get("JANGADA_TASK_MEMORY", "0") == "0"
    if __name__ == "__main__":
        os.environ["JANGADA_PROCESS_DIRECTORY"] = os.getcwd()
    else:  # A child of multiprocessing starts in the directory that its parent has changed to.
        os.chdir(os.environ["JANGADA_PROCESS_DIRECTORY"])
    with open(os.path.join(".jangada", "settings.json"), encoding="utf-8") as file:
        settings = json.load(file)
    package = os.path.dirname(os.path.abspath(__file__))
    sys.path[:] = [os.getcwd()] + [path for path in sys.path if os.path.realpath(path) != os.path.realpath(package)]
    sys.path += [path for path in settings["path"] if path not in sys.path]
    sys.path.insert(1 if settings["ships_package"] else len(sys.path), os.path.dirname(package))
    sys.argv[:] = settings["argv"]
    if settings["time_zone"]:  # The script may have set it after the session had started.
        os.environ["TZ"] = settings["time_zone"]
        time.tzset()

    def refuse(reason):
        payload = json.dumps({"error": reason, "permanent": True}).encode()
        os.write(4, b"E" + len(payload).to_bytes(4, "big") + payload)
        sys.exit(1)

    if settings["environment"] and os.path.exists(settings["environment"]):
        with open(settings["environment"], encoding="utf-8") as file:
            for name, value in json.load(file).items():
                os.environ.setdefault(name, value)
    elif settings["environment"] and settings["reads_environment"]:
        refuse(
            "a function reads environment variables, but the script that had them has ended: repeat its command with"
            " --resume"
        )
    version = "%d.%d" % sys.version_info[:2]
    if version != settings["python"]:
        refuse(
            "the job was submitted with Python %s, but %s on the worker is Python %s, which cannot run its pickled"
            " functions: start the workers with the same version on their PATH, name another interpreter of theirs"
            " with --python, or bring one with --environment" % (settings["python"], sys.executable, version)
        )
    if may_fork and settings["forks"]:  # The libraries of earlier jobs would count against a reservation of memory.
        del sys.path[0]
        from jangada import _forks

        _forks.serve(__file__, given)
        return _jangada_start()
    from jangada import _worker

    return _worker, settings


if __name__ == "__main__":
    _jangada_worker, _jangada_settings = _jangada_start(may_fork=True)
    raise SystemExit(_jangada_worker.main(_jangada_settings))
if __name__ == "__mp_main__":  # A child of multiprocessing needs the script's definitions.
    _jangada_os = __import__("os")
    _jangada_directory = _jangada_os.getcwd()
    _jangada_worker, _ = _jangada_start()
    globals().update(_jangada_worker.definitions())
    _jangada_os.chdir(_jangada_directory)
