# These packages ship their binaries, so their install scripts are not needed. `allowScripts` in
# package.json tells npm the same.
allowBuilds:
  "@photostructure/sqlite": false
  fsevents: false
