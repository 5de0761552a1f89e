# Delve runs this script, after two constants: ENGINE begins the names of Seedbed's functions, and FIRST_LINE is where the
# step first sends, writes or logs, or "". The engine stops just before it calls a handler or resumes a process.

def stack():
    return [frame.Location.Function.Name_ for frame in stacktrace(state().State.CurrentThread.GoroutineID, 20).Locations]

def is_engine(function):
    return any([function.startswith(ENGINE + package) for package in ["sim.", "scenarios", "protocols/", "internal/"]])

def step():
    dlv_command("step")
    # Package sim wraps the user's function in one of its own.
    for _ in range(3):
        if stack()[0].startswith(ENGINE + "sim."):
            dlv_command("step")

def main():
    dlv_command("continue")
    functions = stack()
    waits = [f for f in functions if f.startswith((ENGINE + "internal/core/engine.(*Process).", ENGINE + "sim.(*Process)."))]
    if not waits:
        # A state machine has a handler, which is the next call.
        for _ in range(3):
            if is_engine(stack()[0]):
                step()
        # At the first line of a function, Delve may not be able to read its arguments yet.
        place = state().State.CurrentThread
        if not is_engine(stack()[0]) and read_file(place.File).split("\n")[place.Line - 1].strip().endswith("{"):
            dlv_command("next")
    elif not is_engine(functions[len(waits)]):
        # A process has called Receive, Call or Sleep.
        for _ in waits:
            dlv_command("stepout")
    if is_engine(stack()[0]) and FIRST_LINE:
        # The workload is about to call the code of a client.
        dlv_command("break step " + FIRST_LINE)
        dlv_command("continue")
        dlv_command("clear step")
