"""The subset of kubectl's JSONPath templates that plan scripts use. Other syntax raises NotImplementedError."""

import json
import re

from .objects import compact

TOKEN = re.compile(r'\{((?:"(?:\\.|[^"\\])*"|[^{}"])*)\}|([^{]+)')
STEP = re.compile(r"""(?P<dots>\.\.?)(?P<field>(?:\\.|[\w/-])+)|\[(?P<index>\*|-?\d+)\]|\['(?P<quoted>[^']+)'\]"""
                  r"""|\[\?\(@(?P<path>[^=!)]+?)(?: *(?P<operator>[=!]=) *["']?(?P<value>[^"')]*)["']?)?\)\]""")


def as_text(value):
    return value if isinstance(value, str) else compact(value)


def children(value):
    return list(value.values()) if isinstance(value, dict) else value if isinstance(value, list) else []


def descendants(value):
    return [value, *(one for child in children(value) for one in descendants(child))]


def follow(step, value):
    if key := (step["field"] or step["quoted"] or "").replace("\\", ""):
        return [one[key] for one in (descendants(value) if step["dots"] == ".." else [value]) if isinstance(one, dict) and key in one]
    if step["index"]:
        return children(value) if step["index"] == "*" else [value[int(step["index"])]]
    return [child for child in children(value) for found in find(step["path"], child)
            if not step["operator"] or (as_text(found) == step["value"]) == (step["operator"] == "==")]


def find(path, root):
    values, path = [root], path.removeprefix("@")
    while path:
        if not (step := STEP.match(path)):
            raise NotImplementedError(f"JSONPath {path}")
        values, path = [found for value in values for found in follow(step, value)], path[step.end():]
    return values


def parse(tokens):
    nodes = []
    for expression, text in tokens:
        if expression == "end":
            break
        if text or expression.startswith('"'):
            nodes.append(text or json.loads(expression))
        else:
            nodes.append((expression.removeprefix("range "), parse(tokens) if expression.startswith("range ") else None))
    return nodes


def evaluate(nodes, root):
    out = ""
    for node in nodes:
        if isinstance(node, str):
            out += node
        elif node[1] is None:
            out += " ".join(map(as_text, find(node[0], root)))
        else:
            out += "".join(evaluate(node[1], value) for value in find(node[0], root))
    return out


def expand(template, root):
    return evaluate(parse(iter(TOKEN.findall(template))), root)
