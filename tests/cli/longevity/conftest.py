import deployment
import pytest


@pytest.fixture(autouse=True)
def use_command(pravegagen, monkeypatch):
    monkeypatch.setattr(deployment, "PRAVEGAGEN", pravegagen)
