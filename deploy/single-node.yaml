# The configuration in the image: a single node that takes its secrets from the environment. Further variables, such as
# PENSTOCK_SOURCE__URL, set the other keys: docs/production/install.md#run-in-containers
cluster:
  id: penstock
  secret: { env: PENSTOCK_CLUSTER__SECRET }
  master_key: { env: PENSTOCK_CLUSTER__MASTER_KEY }
  disk_share: 70
node:
  id: n1
  data_dir: /var/lib/penstock
http:
  bind: 0.0.0.0:7800
  advertise: localhost:7800
  # Whoever publishes the container's port decides who can reach it.
  insecure: true
keys:
  - { id: admin, secret: { env: PENSTOCK_ADMIN_SECRET }, scopes: [admin] }
