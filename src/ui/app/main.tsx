/** Entry of the page: connects to the host and renders the page. */
import { render } from "solid-js/web";
import { connectToHost } from "../../worker/connect.ts";
import { ownWorker } from "../../worker/worker-names.ts";
import { isIosApp } from "../base/installer.ts";
import { preferredLanguage, translateDocument } from "../base/page-language.ts";
import { isSignInAddress } from "../features/devices/sign-in-link.ts";
import { codeIn } from "../features/friends/invitation-link.ts";
import { App } from "./app.tsx";

void translateDocument(window, preferredLanguage(window)).then((catalogue) => {
  const root = document.getElementById("page");
  if (root === null) return;
  const bringsNara = isSignInAddress() || isIosApp(window);
  const host = connectToHost(ownWorker, bringsNara, catalogue.language, codeIn(location.hash));
  root.replaceChildren();
  render(() => <App host={host} catalogue={catalogue} />, root);
});
