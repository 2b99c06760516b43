/** The operator's contact and terms of use, for the help. */
import { createResource, Show } from "solid-js";
import { type OperatorInfo, operatorPath } from "../../../shared/operator.ts";
import { fetchText, hasServer } from "../../../worker/base/own-server.ts";
import { useTexts } from "../../base/page-context.ts";

export const OperatorLinks = () => {
  const texts = useTexts("moderation");
  const [resource] = createResource(hasServer, fetchOperator);
  const operator = (): OperatorInfo => (resource.state === "ready" ? resource() : {});
  return (
    <Show when={operator().contact ?? operator().termsUrl}>
      <section class="field operator-links">
        <h3>{texts.operator}</h3>
        <Show when={operator().contact}>
          {(contact) => (
            <p>
              {texts.contact}{" "}
              <a href={toHref(contact())} target="_blank" rel="noopener noreferrer" translate="no">
                {contact()}
              </a>
            </p>
          )}
        </Show>
        <Show when={operator().termsUrl}>
          {(url) => (
            <p>
              <a href={url()} target="_blank" rel="noopener noreferrer">
                {texts.terms}
              </a>
            </p>
          )}
        </Show>
      </section>
    </Show>
  );
};

/** It comes from the server that also serves the program, so it is trusted. */
async function fetchOperator(): Promise<OperatorInfo> {
  const response = await fetchText(operatorPath);
  return response?.status === 200 ? JSON.parse(response.text) : {};
}

const toHref = (contact: string): string =>
  /^https?:/i.test(contact) ? contact : `mailto:${contact}`;
