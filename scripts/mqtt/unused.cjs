/** Replaces the modules that the MQTT client does not need (plugin.mjs). As `debug`, it logs nothing. */
module.exports = () => () => {};
