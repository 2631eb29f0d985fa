# shellcheck shell=sh
# Installs bin/java, which the CLI's start script finds through JAVA_HOME. Every command of the CLI prints its configuration, and an exception
# can quote a key. The wrapper masks the secrets in both output streams. It uses Python, because the CLI's prompt does not end with a line
# break, for which sed and awk would wait.
mkdir -p bin
cat >bin/java <<'END'
#!/usr/bin/env python3
import base64, glob, os, re, select, subprocess, sys

MASK = b"(secret)"
SECRET = rb"(?i)pwd|pass|secret|token|credential|basis|key(\.id)?$|connection.?string|(access|private|api).?key"
PUBLIC = rb"(?i)(location|path|file|username|enable|seconds)$"
PART = rb"(?i)((?:identity|secretKey|AccountKey|sig)=|://[^\s/:@]*:(?=[^\s/@]*@))([^\s&;,@}]+)"
PASSWORD = open(os.path.join(os.environ["JAVA_HOME"], "password"), "rb").read()
# The servers' password can have changed since the start of the pod.
for file in glob.glob("/etc/pravega-login/users/*"):
    PASSWORD = open(file, "rb").read().rstrip(b"\r\n")
if PASSWORD and os.path.exists("/etc/pravega-login/token"):
    PASSWORD = base64.b64decode(open("/etc/pravega-login/token", "rb").read()).partition(b":")[2]

def is_secret(name):
    return re.search(SECRET, name) and not re.search(PUBLIC, name)

def secret_values():
    values = set(PASSWORD.splitlines())
    for file in ("options", "admin-cli.properties"):
        for line in open(os.path.join(os.environ["JAVA_HOME"], file), "rb").read().splitlines():
            name, _, value = re.sub(rb'^"-D(.*)"$', rb"\1", line).partition(b"=")
            value = re.sub(rb"\\(.)", lambda found: b"\n" if found.group(1) == b"n" else found.group(1), value)
            values.update(part for _, part in re.findall(PART, value))
            values.update(value.splitlines() if is_secret(name) else ())
    return sorted((value for value in values if len(value) >= 8), key=len, reverse=True)

def masked(text):
    text = re.sub(rb"(?m)^(\t[^=\s]+)=.+", lambda found: found.group(1) + b"=" + MASK if is_secret(found.group(1)) else found.group(0), text)
    for value in VALUES:
        text = text.replace(value, MASK)
    return re.sub(PART, rb"\1" + MASK, text)

VALUES = secret_values()
os.environb[b"CLI_PASSWORD"] = PASSWORD
java = subprocess.Popen(["java", "-Dfile.encoding=UTF-8"] + sys.argv[1:], stdout=subprocess.PIPE, stderr=subprocess.PIPE)
targets = {java.stdout: sys.stdout.buffer, java.stderr: sys.stderr.buffer}
pending = dict.fromkeys(targets, b"")
while pending:
    readable = select.select(list(pending), [], [], 0.5)[0]
    for source in list(pending):
        data = os.read(source.fileno(), 65536) if source in readable else b""
        text = pending.pop(source) + data
        has_ended = source in readable and not data
        is_prompt = not readable and text.endswith(b" ")
        end = len(text) if has_ended or is_prompt else max(text.rfind(b"\n"), text.rfind(b"\r")) + 1
        targets[source].write(masked(text[:end]))
        targets[source].flush()
        if not has_ended:
            pending[source] = text[end:]
sys.exit(java.wait())
END
chmod +x bin/java
