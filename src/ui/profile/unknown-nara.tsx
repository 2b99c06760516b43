/**
 * A nara that my own nara has not met since its start, for example because it is asleep. Shows what the
 * server or the last visit knows of it.
 */

import { createResource, Show } from "solid-js";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { hasServer } from "../../worker/static-host.ts";
import { Avatar } from "../avatar/Avatar.tsx";
import { addressOfFrame } from "../embed/embed-line.ts";
import { EmbedOffer } from "../embed/embed-offer.tsx";
import { type PageContext, usePage, useTexts } from "../page-context.ts";
import { commonTexts } from "../texts/en/common.ts";
import { profileTexts } from "../texts/en/profile.ts";
import { Link } from "../views/navigation.tsx";
import { isCharacterKnown } from "./known-character.ts";

/** @param props.name any text, because it comes from the address. */
export const UnknownNara = (props: { readonly name: string }) => {
  const { client, now } = usePage();
  const texts = useTexts(profileTexts);
  const { character, timeAgo } = useTexts(commonTexts);
  const [found] = createResource(
    () => props.name,
    (name) => findElsewhere(name, client),
  );
  /** Nobody knows whether a nara of the last visit is still online. */
  const isAwake = ({ isOnline }: Looks): boolean => isOnline && found()?.seenAtMs === undefined;
  const whereItIs = ({ name, isOnline }: Looks): string => {
    const seenAtMs = found()?.seenAtMs;
    if (seenAtMs === undefined) return isOnline ? texts.onlineButNotMet : texts.asleep(name);
    const ago = timeAgo(now(), seenAtMs);
    return isOnline ? texts.wasOnline(ago) : texts.wasAsleep(ago);
  };
  return (
    <Show
      when={props.name !== client.view.me.name}
      fallback={
        <>
          <p class="empty">
            <Link view="me">{texts.ownNara}</Link>
          </p>
          <EmbedOffer name={props.name} />
        </>
      }
    >
      <Show when={!found.loading} fallback={<p class="empty">{texts.searching}</p>}>
        <Show
          when={found()?.nara}
          fallback={
            <p class="empty">
              <span aria-hidden="true">🕯️</span>
              {texts.notMet}
            </p>
          }
        >
          {(nara) => (
            <div class="profile-top">
              <div class="pane" data-online={isAwake(nara()) ? "ONLINE" : "OFFLINE"}>
                <Avatar looks={{ buzz: 0, ...nara() }} size={168} live asleep={!isAwake(nara())} />
              </div>
              <div>
                <p class="character">
                  {isCharacterKnown(nara())
                    ? character(nara().personality).join(", ")
                    : texts.unknownCharacter}
                </p>
                <p>{whereItIs(nara())}</p>
              </div>
            </div>
          )}
        </Show>
        <Show when={found()?.isRemembered}>
          <Link view="memoriesOf" subject={props.name} class="button">
            {texts.heardOfIt}
          </Link>
        </Show>
      </Show>
    </Show>
  );
};

type Looks = Pick<EmbeddedNara, "name" | "id" | "aura" | "personality" | "isOnline">;

interface FoundNara {
  readonly nara: Looks | undefined;
  /** The end of the last visit, if only that one knows the nara. */
  readonly seenAtMs?: number | undefined;
  /** My own nara remembers events about it. */
  readonly isRemembered: boolean;
}

const findElsewhere = async (name: string, client: PageContext["client"]): Promise<FoundNara> => {
  const [onServer, visit, memories] = await Promise.all([
    askServer(name),
    client.ask("last-visit", {}),
    client.ask("recall", { kinds: [], name, words: "", cursor: "", limit: 1 }),
  ]);
  const isRemembered = memories.ok && memories.value.total > 0;
  if (onServer !== null) return { nara: onServer, isRemembered };
  const last = visit.ok ? visit.value : null;
  const nara = last?.neighbours.find((neighbour) => neighbour.name === name);
  return { nara, seenAtMs: last?.endedAtMs, isRemembered };
};

/** Null if no resident of the server knows the nara, or if there is no server. */
const askServer = (name: string): Promise<EmbeddedNara | null> =>
  new Promise((resolve) => {
    if (!hasServer) return resolve(null);
    const news = new EventSource(`${addressOfFrame(name)}/news`);
    const answer = (nara: EmbeddedNara | null): void => {
      news.close();
      resolve(nara);
    };
    news.addEventListener("message", ({ data }) => answer(JSON.parse(data)));
    news.addEventListener("error", () => answer(null));
  });
