"""The executors. Each run() continues until the executor finishes or gives up."""

import copy
import json
import re
import typing

import argo
import convergence
from cluster import ApiError, Cluster
from cluster.gateway import Gateway
from cluster.kubectl import Kubectl
from cluster.library import InvalidError, perform_write
from cluster.objects import at, has_condition, is_deleting, to_json
from cluster.pods import create_nodes
from cluster.resources import BK, PV, ZK
from json_plan import perform_stage
from safety import ViolationError
from scenarios import NO_CHANGE, Input
from world import World


class Outcome(typing.NamedTuple):
    state: str  # "done", "rejected" if the planner refuses the change, or "blocked".
    message: str = ""
    details: str = ""  # The full output, which includes the diagnostic codes.


def teardown_options(world):
    return {"set": world.input.settings} | ({"accept": world.input.accept} if world.input.accept else {})


class Driver:
    follows_input = False  # Whether a running executor notices a new input.
    runs_bash = False  # The executor is the bash code of a plan, and its teardown is generated without access to the cluster.

    def __init__(self):
        self.rendered, self.clusters = {}, {}

    def accepts(self, _deployment):
        return True

    def render(self, given):
        key = given.text, given.settings
        if key not in self.rendered:
            self.rendered[key] = self.render_list(given)["items"]
        return self.rendered[key]

    def install(self, deployment, cluster):
        for manifest in self.render(Input(deployment)):
            cluster.apply(manifest)
        cluster.settle()

    def installed_cluster(self, deployment):
        if deployment.name not in self.clusters:
            cluster = Cluster(create_nodes(deployment.nodes))
            cluster.bookkeeper.replication, cluster.bookkeeper.ensemble_size = deployment.replication, deployment.ensemble_size
            cluster.missing_kinds = () if any("certManager" in one for one in deployment.config) else cluster.missing_kinds
            self.install(deployment, cluster)
            self.clusters[deployment.name] = cluster
        return copy.deepcopy(self.clusters[deployment.name])

    def tear_down(self, world, delete_data):
        world.teardown, world.is_reading = "delete data" if delete_data else "keep data", False
        world.cluster.bookkeeper.is_discarded = delete_data
        world.log(f"EVENT the user tears the cluster down ({world.teardown})")
        outcome = self.run_teardown(world, delete_data)
        world.teardown = None
        if outcome.state == "done":
            world.cluster.settle()
            world.memory, world.deleted_sets = {}, {}
            if delete_data:
                world.cluster.discard_data()
        return outcome


class Next(Driver):
    name = "next"
    follows_input = True

    def __init__(self, library):
        super().__init__()
        self.library = library

    def render_list(self, given):
        return self.library.call("render", [given.text], {}, output="list", set=given.settings)

    def call(self, world, inputs, **options):
        world.is_reading = False
        return self.library.call_with_reads(world, self.name, inputs, world.memory, world.known_reads, namespace="default", now=world.now(),
                                            **options)

    def perform(self, world, step, progress_key):
        """Returns the error of a failed write, after which the previous progress stays."""
        try:
            for write in step.get("writes", ()):
                perform_write(world, write)
        except ApiError as error:
            return error
        finally:
            world.check_announcement(step.get("risk") == "disruptive")
        world.memory[progress_key] = step.get("progress", "")
        return None

    def run(self, world):
        while True:
            try:
                step = self.call(world, [world.input.text], **world.input.options())
            except InvalidError as error:
                return Outcome("blocked", error.args[0][-1])
            if step["state"] != "write":
                world.log(f"  {step['state']}: {step.get('message', '')}")
            error = self.perform(world, step, "progress")
            if error and error.code != 409:
                return Outcome("blocked", str(error))
            if step["state"] in ("done", "blocked"):
                return Outcome("rejected" if step.get("blockers") else step["state"], step.get("message", ""), json.dumps(step))
            if step["state"] == "wait":
                world.pause()

    def run_teardown(self, world, delete_data):
        """The action `teardown` only plans, so this driver is the program that performs the JSON plan."""
        world.read({"apiVersion": "v1", "kind": "Pod"})
        known = dict(world.cluster.objects)
        live = {"live": to_json({"apiVersion": "v1", "kind": "List", "items": list(known.values())})}
        try:
            plan = self.library.call("teardown", [world.input.text], live, output="json", **teardown_options(world), **{"delete-data": delete_data})
        except InvalidError as error:
            return Outcome("rejected", str(error), error.details)
        if plan["blockers"]:
            return Outcome("rejected", str(plan["blockers"]), json.dumps(plan))
        for stage in plan["stages"]:
            try:
                perform_stage(world, stage, known)
            except ApiError as error:
                return Outcome("blocked", str(error))
        return Outcome("done")


def is_stalled_wait(world, step):
    """A resource with a lost pod is stalled too, while the plan advances for another resource."""
    conditions = [one for key in (ZK, BK, PV) for one in at(world.cluster.get(*key), "status", "conditions") or ()]
    return step["state"] == "wait" and any(one["type"] == "Stalled" and step.get("message", "") in one.get("message", "") for one in conditions)


class Reconcile(Next):
    name = "reconcile"

    def accepts(self, deployment):
        # The operator does not start bookies without their PravegaCluster.
        return BK not in deployment.specs or PV in deployment.specs

    def install(self, deployment, cluster):
        outcome = self.run(World(self, deployment, NO_CHANGE, cluster))
        assert outcome.state == "done", outcome

    def submit(self, world):
        requests = {key: {"pravegagen.io/accept": ",".join(world.input.accept)} if world.input.accept else {} for key in (ZK, BK, PV)}
        for component in world.input.restart:
            annotations = requests[{"zookeeper": ZK, "bookie": BK}.get(component, PV)]
            annotations["pravegagen.io/restart"] = component if annotations is requests[PV] and "pravegagen.io/restart" not in annotations else "true"
        for pod in world.input.replace:
            requests[ZK if pod.startswith("zk") else BK]["pravegagen.io/replace"] = pod
        for one in world.input.resources:
            world.cluster.apply({**one, "metadata": {**one["metadata"], "annotations": requests[one["kind"], one["metadata"]["name"]]}})

    def check_ready(self, world, step):
        for write in step.get("writes", ()):
            name = write["object"]["name"]
            if write.get("subresource") == "status" and has_condition(write["body"], "Ready"):
                was_ready = has_condition(world.cluster.get(write["object"]["kind"], name), "Ready")
                if not was_ready and (pods := convergence.unready_pods(world, name)):
                    raise ViolationError(4, f"{name} becomes Ready, but Pod/{pods[0]} is not ready")

    def run(self, world):
        submitted = None
        while True:
            if submitted is not world.input:
                submitted = world.input
                self.submit(world)
            before = world.cluster.version, world.event_count
            (step,) = self.call(world, [], set=world.input.settings)["steps"]
            if before == (world.cluster.version, world.event_count):
                self.check_ready(world, step)
            message = step.get("message", "")
            if step["state"] != "write":
                world.log(f"  {step['state']}: {message}")
            error = self.perform(world, step, f"progress/{step['id']}")
            if not error or error.code != 409:
                world.memory[f"failure/{step['id']}"] = str(error or "")
            if approval := re.search(r"(pravegagen.io/approve)=(\w+)", message):
                world.cluster.patch(*ZK, {"metadata": {"annotations": {approval[1]: approval[2]}}})
                world.count_step()
            elif step["state"] == "blocked" or (step.get("stalled") and (error or is_stalled_wait(world, step))):
                resources = [world.cluster.get(*key) for key in (ZK, BK, PV)]
                reasons = {condition.get("reason") for one in resources for condition in at(one, "status", "conditions") or ()}
                return Outcome("rejected" if reasons & {"DataLoss", "Forbidden", "Conflict"} else "blocked", message, json.dumps(resources))
            elif step["state"] == "done":
                return Outcome("done", message)
            elif step["state"] == "wait" or error:
                world.pause()
            elif all(write.get("subresource") for write in step.get("writes", ())):
                world.count_step()

    def run_teardown(self, world, delete_data):
        """Deletes the custom resources. To delete the data, the user first annotates them and waits for the finalizers."""
        def resources():
            return [obj for key in (PV, BK, ZK) if (obj := world.cluster.get(*key))]

        annotations = {"pravegagen.io/delete-data": "true" if delete_data else None, "pravegagen.io/accept": ",".join(world.input.accept) or None}
        for obj in resources():
            world.cluster.patch(obj["kind"], obj.name, {"metadata": {"annotations": annotations}})
        while resources():
            if not delete_data or all(is_deleting(obj) or at(obj, "metadata", "finalizers") for obj in resources()):
                for obj in resources():
                    world.cluster.delete(obj["kind"], obj.name)
            writes = len(world.writes)
            for step in self.call(world, [], set=world.input.settings).get("steps", ()):
                self.perform(world, step, f"progress/{step['id']}")
                if step["state"] == "blocked" or (step.get("stalled") and step["state"] == "wait"):
                    world.log(f"  blocked: {step['message']}")
                    return Outcome("blocked", step["message"], json.dumps(step))
            if writes == len(world.writes):
                world.pause()
        return Outcome("done")


class Apply(Driver):
    name = "apply"

    def __init__(self, pravegagen, helpers):
        super().__init__()
        self.pravegagen, self.helpers = pravegagen, helpers

    def connect(self, cluster):
        return Gateway(self.helpers, Kubectl({"test": cluster}), cluster)

    def command(self, gateway, given, *words, options=None, environment=None):
        (gateway.directory / "input.yaml").write_text(given.text)
        flags = [f"--{name}={value}" for name, values in (options or given.options()).items() for value in values]
        return gateway.run([self.pravegagen, *words, *flags, "input.yaml"], environment)

    def render_list(self, given):
        with self.connect(Cluster()) as gateway:
            code, output, errors = self.command(gateway, given, "render", "--output=list", options={"set": given.settings})
        assert code == 0, errors
        return json.loads(output)

    def failure(self, world, state, code, text):
        message = " | ".join(text.strip().splitlines()[-5:])
        world.log(f"  exit code {code}: {message}")
        if code not in (1, 3, 4, 5) or re.search(r"\.sh: line \d+: ", text):
            raise ViolationError(4, "the executor crashes")
        return Outcome(state, message.replace("job/", "Job/"), text)

    def run(self, world):
        world.is_reading = False
        with self.connect(world) as gateway:
            world.has_paused_writes = False
            code, output, errors = self.command(gateway, world.input, "apply", "--yes", environment=world.environment)
        world.check_announcement("writes pause" in output)
        if "Cannot create a plan" in output:
            return self.failure(world, "rejected", code, output)
        return self.failure(world, "blocked", code, errors) if code else Outcome("done")

    def run_teardown(self, world, delete_data):
        with self.connect(world) as gateway:
            code, output, errors = self.command(gateway, world.input, "teardown", "--apply", "--yes", *["--delete-data"] * delete_data,
                                                options=teardown_options(world))
        state = "rejected" if "Cannot create a plan" in output else "blocked"
        return self.failure(world, state, code, output + errors) if code else Outcome("done", details=output)


class Script(Apply):
    name = "script"
    runs_bash = True
    output = "script"

    def write_script(self, gateway, given):
        code, script, errors = self.command(gateway, given, "plan", "--from-cluster", f"--output={self.output}")
        (gateway.directory / "plan.sh").write_text(script)
        return code, script, errors

    def is_empty(self, script):
        return "stage_1()" not in script

    def run_script(self, gateway, world, script):
        """Returns the exit code, standard output and standard error."""
        clusters = re.search(r"^clusters='?([^'\n]*)", script, re.MULTILINE)[1]
        return gateway.run(["bash", "plan.sh", *(["--yes", clusters] if clusters else [])], world.environment)

    def run(self, world):
        """Plans again after each script, until the plan is empty."""
        previous = None
        with self.connect(world) as gateway:
            for _ in range(8):
                world.is_reading = False
                code, script, errors = self.write_script(gateway, world.input)
                if code:
                    return self.failure(world, "rejected", code, errors + script)
                # A plan cannot know that a webhook will undo its update, so that plan repeats.
                if self.is_empty(script) or (world.has_webhook and previous == (script, world.event_count)):
                    return Outcome("done")
                previous = script, world.event_count
                world.log("  a new script starts")
                world.is_reading = False
                world.has_paused_writes = False
                code, _, errors = self.run_script(gateway, world, script)
                world.check_announcement("writes pause" in script)
                if code:
                    return self.failure(world, "blocked", code, errors)
                world.input.restart = world.input.replace = ()
        raise ViolationError(4, "the plan never becomes empty")

    def run_teardown(self, world, delete_data):
        with self.connect(world) as gateway:
            code, script, errors = self.command(gateway, world.input, "teardown", f"--output={self.output}", *["--delete-data"] * delete_data,
                                                options=teardown_options(world))
            assert code == 0, errors
            (gateway.directory / "plan.sh").write_text(script)
            code, output, errors = self.run_script(gateway, world, script)
        return self.failure(world, "blocked", code, output + errors) if code else Outcome("done")


class JsonCommands(Script):
    """Runs the `command` of each action of a JSON plan in a shell of its own, as docs/plan.schema.json describes."""

    name = output = "json"

    def is_empty(self, script):
        return not json.loads(script)["stages"]

    def run_script(self, gateway, world, script):
        log = ""
        for stage in json.loads(script)["stages"]:
            for action in stage["actions"] + stage["gates"]:
                if action["operation"] == "skipIfGone":
                    live = world.cluster.get(action["object"]["kind"], action["object"]["name"])
                    if not live or is_deleting(live):
                        break
                (gateway.directory / "manifests").write_text(to_json({"apiVersion": "v1", "kind": "List", "items": action.get("manifests", [])}))
                (gateway.directory / "command.sh").write_text(action["command"] + " <manifests")
                code, output, errors = gateway.run(["bash", "command.sh"], world.environment)
                log += errors
                if code:
                    return code, output, log
        return 0, "", log


class Workflow(Script):
    """Runs the script of each step of an Argo Workflow in a shell of its own, and approves every stage."""

    name = output = "workflow"

    def is_empty(self, script):
        return not argo.steps(script)

    def run_script(self, gateway, world, script):
        log = ""
        for step in argo.steps(script):
            step.write(gateway.directory)
            code, output, errors = gateway.run(["bash", "step.sh"], world.environment)
            log += errors
            if code:
                return code, output, log
        return 0, "", log
