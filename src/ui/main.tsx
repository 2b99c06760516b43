/** Entry of the page: connects to the host and renders the page. */
import { render } from "solid-js/web";
import { connectToHost } from "../worker/connect.ts";
import { ownWorker } from "../worker/worker-names.ts";
import { App } from "./app.tsx";
import { isIosApp } from "./install/installer.ts";
import { isBringAddress } from "./moving/moving-link.ts";
import { preferredLanguage, translateDocument } from "./texts/page-language.ts";

const host = connectToHost(ownWorker, isBringAddress() || isIosApp(window));
void translateDocument(window, preferredLanguage(window)).then((translation) => {
  const root = document.getElementById("page");
  if (root === null) return;
  root.replaceChildren();
  render(() => <App host={host} translation={translation} />, root);
});
