# The SQLite driver ships its binaries, so its install script is not needed. `allowScripts` in
# package.json tells npm the same.
allowBuilds:
  "@photostructure/sqlite": false
