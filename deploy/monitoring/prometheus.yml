# Scrapes one Penstock cluster. Merge it into your own configuration, as docs/production/monitoring.md describes.
global:
  evaluation_interval: 15s

rule_files:
  - penstock-rules.yml

scrape_configs:
  # Each cluster needs a job of its own, with "penstock" in its name.
  - job_name: penstock
    scrape_interval: 15s
    authorization:
      # The file holds ID.SECRET of a key with the scope monitor.
      credentials_file: penstock.token
    # Remove these two lines for nodes without http.tls.
    scheme: https
    tls_config: { ca_file: raft-ca.crt }
    static_configs:
      # Name every node, and no load balancer.
      - targets: ['a.example:7800', 'b.example:7800', 'c.example:7800']
