packages:
  - packages/*
  - apps/*
  - tooling/*
  - examples/*

# In a fresh clone, every script first installs the dependencies, so `npx -y pnpm@12 start` is all that a newcomer has
# to type.
verifyDepsBeforeRun: install
saveExact: true

# Packages that may run an install script.
allowBuilds:
  node: true
  # It only warns about version ranges.
  protobufjs: false

# Emmett, which the bench measures, imports packages that it does not declare, and requires some that only its commands
# and types need.
packageExtensions:
  '@event-driven-io/emmett@0.42.5':
    peerDependenciesMeta:
      '@types/async-retry': { optional: true }
      commander: { optional: true }
  '@event-driven-io/emmett-postgresql@0.42.5':
    dependencies:
      '@event-driven-io/dumbo': 0.12.7
      async-retry: ^1.3.3
      uuid: ^10.0.0
  '@event-driven-io/pongo@0.16.11':
    peerDependenciesMeta:
      '@types/mongodb': { optional: true }
      '@types/pg': { optional: true }
      '@types/uuid': { optional: true }
      cli-table3: { optional: true }
      commander: { optional: true }
  '@event-driven-io/dumbo@0.12.7':
    peerDependenciesMeta:
      '@types/pg': { optional: true }
      '@types/uuid': { optional: true }

# The scripts run with the version of Node in the root's devDependencies, whichever version starts pnpm.
nodeVersion: 26.15.1
