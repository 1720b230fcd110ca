"""The cases of a test script: its functions called test_*, or those that are named. Each is run by itself, whatever
became of the others, and the last line says how many went well."""
import traceback

NOT_RUN = 77  # exit status of a script that cannot run here


def skip_all(why):
    print(f"skipped: {why}\n0 passed, 0 failed, 1 skipped")
    return NOT_RUN


def run(found, named, one, why_not=lambda case: None):
    """`found`: the script's globals(). `one(case)` runs a case and raises what is wrong; `why_not(case)` says why it
    cannot be run here. Returns the script's exit status."""
    if unknown := [name for name in named if not name.startswith("test_") or name not in found]:
        print(f"no such case: {', '.join(unknown)}")
        return 2
    cases = [(name, f) for name, f in found.items() if name.startswith("test_") and (not named or name in named)]
    passed = failed = skipped = 0
    for name, case in cases:
        if why := why_not(case):
            print(f"skipped: {why}")
            skipped += 1
            continue
        try:
            one(case)
            passed += 1
        except Exception:  # whatever it was, the others are still to be run
            print(f"{name}:\n{traceback.format_exc()}", flush=True)
            failed += 1
    print(f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else ""))
    return 1 if failed else 0
