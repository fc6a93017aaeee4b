# Scrapes a cluster of three nodes. Metrics are available at the operating port, which listens on loopback by default.
# There are two ways to reach that port:
# - In each node's config, set operating.host to the host of that node's url (in peers).
# - Run a Prometheus agent on each machine, with the target 127.0.0.1:2213, and leave out scheme and tls_config.
global:
  scrape_interval: 15s
rule_files:
  - synod.rules.yaml
scrape_configs:
  - job_name: synod
    scheme: https
    tls_config: { ca_file: /etc/synod/certificates/authority.pem }
    # The token of a name with the right "monitor" (docs/security.md).
    authorization: { credentials_file: /etc/prometheus/synod-token }
    static_configs:
      - targets: ['10.0.0.1:2213', '10.0.0.2:2213', '10.0.0.3:2213']
