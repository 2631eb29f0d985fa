"""An in-memory Kubernetes cluster that runs ZooKeeper and BookKeeper. tests/simulation/README.md describes the model and its limits."""

from .api_server import ApiError
from .model import Cluster

__all__ = ["ApiError", "Cluster"]
