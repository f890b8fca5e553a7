"""Prints the facts about the public API of the Python package, for SurfaceTest."""

import importlib
import inspect

CALLED_BY_SYNTAX = ("__call__", "__enter__", "__exit__", "__getitem__", "__iter__", "__len__")


def describe_function(name, function):
    print(f"{name}: is a function")
    for position, parameter in enumerate(inspect.signature(function).parameters.values()):
        if parameter.name in ("self", "cls"):
            continue
        if parameter.kind == parameter.VAR_POSITIONAL:
            print(f"{name}: takes any number of arguments")
        elif parameter.kind == parameter.VAR_KEYWORD:
            print(f"{name}: takes further keywords")
        else:
            if parameter.kind != parameter.KEYWORD_ONLY:
                print(f"{name}: takes {parameter.name} at position {position}")
            if parameter.kind != parameter.POSITIONAL_ONLY:
                print(f"{name}: takes the keyword {parameter.name}")
            if parameter.default is parameter.empty:
                print(f"{name}: requires {parameter.name}")
            elif isinstance(parameter.default, (bool, int, float, str, type(None))):
                print(f"{name}: {parameter.name} is {parameter.default!r} by default")


def describe_class(name, type_):
    print(f"{name}: is a class")
    for base in type_.__mro__:
        if issubclass(base, BaseException) and not base.__name__.startswith("_"):
            print(f"{name}: is caught as {base.__name__}")
        if not base.__module__.startswith("jangada"):
            continue
        for member in {*vars(base), *getattr(base, "__annotations__", ())}:
            if member.startswith("_") and member not in CALLED_BY_SYNTAX:
                continue
            value = getattr(type_, member, None)
            if inspect.isfunction(value) or inspect.ismethod(value):
                describe_function(f"{name}.{member}", value)
            else:
                print(f"{name}: has {member}")


for module in map(importlib.import_module, ("jangada", "jangada.testing")):
    for exported in module.__all__:
        item = getattr(module, exported)
        (describe_class if inspect.isclass(item) else describe_function)(f"{module.__name__}.{exported}", item)
