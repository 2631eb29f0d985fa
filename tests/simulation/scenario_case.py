"""The base of the test classes that run a directed scenario through one executor."""

from simulation import converge, create_world, format_trace


def crash(name):
    return lambda world, _: world.cluster.fail_pod(name, 400) or f"Pod/{name} crashes"


class ScenarioCase:
    def start(self, deployment, change, *pending):
        self.world = create_world(self.driver, deployment, change, *pending)
        self.cluster = self.world.cluster

    def finish(self):
        try:
            self.assertEqual((converge(self.world), self.world.pending), ("done", []))
        except AssertionError as error:
            error.add_note(format_trace(self.world))
            raise

    def assert_blocked(self, pattern):
        outcome = self.driver.run(self.world)
        self.assertEqual(outcome.state, "blocked", format_trace(self.world))
        self.assertRegex(outcome.message, pattern)

    def writes(self, text):
        return [line for line in self.world.writes if text in line]
