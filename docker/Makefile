# make run-all: a cluster in containers, with its dashboard at http://localhost:8080/.
# The targets concern only the containers, networks and volumes of docker/compose.cluster.yaml.
# With TIERED=1, they concern another cluster, which has the bucket of docker/compose.tiered.yaml.
folder := $(dir $(lastword $(MAKEFILE_LIST)))
COMPOSE ?= docker compose
compose := $(COMPOSE) --file $(folder)compose.cluster.yaml $(if $(TIERED),--file $(folder)compose.tiered.yaml)

.PHONY: image run-all stop clean

image: ## Builds the image.
	$(compose) build gofka-controller1

run-all: image ## Starts the cluster.
	$(compose) up --detach --wait
	@echo "Dashboard: http://localhost:8080/ - Kafka clients: localhost:9092"

stop: ## Stops the containers and keeps their data.
	$(compose) stop

clean: ## Removes the containers with their data.
	$(compose) down --volumes
