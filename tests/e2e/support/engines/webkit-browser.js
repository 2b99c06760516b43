// @ts-nocheck: GJS generates its modules at run time, so they have no types.
/**
 * A minimal WebKitGTK browser for WebDriver sessions, which runs in GJS (https://gjs.guide).
 * WebKit's own MiniBrowser has no option for the font size, and its toolbar is wider than a phone.
 *
 * Usage: gjs --module webkit-browser.js reduce|no-preference
 *
 * The argument is the value of `prefers-reduced-motion`. A page sets the default font size of its
 * window with `webkit.messageHandlers.fontSize.postMessage(pixels)`, and adds a script to the
 * window's later documents with `webkit.messageHandlers.preload.postMessage(source)`.
 */
import Gtk from "gi://Gtk?version=3.0";
import WebKit from "gi://WebKit2?version=4.1";

Gtk.init(null);
Gtk.Settings.get_default().gtkEnableAnimations = ARGV[0] !== "reduce";

const context = WebKit.WebContext.new_ephemeral();
context.set_automation_allowed(true);
context.connect("automation-started", (_, session) => {
  session.set_application_info(new WebKit.ApplicationInfo());
  session.connect("create-web-view", openWindow);
});

function openWindow() {
  const view = new WebKit.WebView({ webContext: context, isControlledByAutomation: true });
  const settings = view.get_settings();
  // Without a GPU, compositing is much slower than painting.
  settings.hardwareAccelerationPolicy = WebKit.HardwareAccelerationPolicy.NEVER;

  const messages = view.get_user_content_manager();
  messages.register_script_message_handler("fontSize");
  messages.connect("script-message-received::fontSize", (_, message) => {
    settings.defaultFontSize = message.get_js_value().to_int32();
  });
  messages.register_script_message_handler("preload");
  messages.connect("script-message-received::preload", (_, message) => {
    const source = message.get_js_value().to_string();
    const frames = WebKit.UserContentInjectedFrames.ALL_FRAMES;
    const time = WebKit.UserScriptInjectionTime.START;
    messages.add_script(new WebKit.UserScript(source, frames, time, null, null));
  });

  const window = new Gtk.Window({ child: view });
  view.connect("close", () => window.destroy());
  window.show_all();
  return view;
}

Gtk.main();
