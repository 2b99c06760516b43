/** Entry of the page: connects to the host and renders the page. */
import { render } from "solid-js/web";
import { connectToHost } from "../worker/connect.ts";
import { ownWorker } from "../worker/worker-names.ts";
import { App } from "./app.tsx";
import { isIosApp } from "./install/installer.ts";
import { isBringAddress } from "./moving/moving-link.ts";
import { preferredLanguage, translateDocument } from "./texts/page-language.ts";

void translateDocument(window, preferredLanguage(window)).then((translation) => {
  const root = document.getElementById("page");
  if (root === null) return;
  const bringsNara = isBringAddress() || isIosApp(window);
  const host = connectToHost(ownWorker, bringsNara, translation.language);
  root.replaceChildren();
  render(() => <App host={host} translation={translation} />, root);
});
