/**
 * A nara that my own nara has not met since its start, for example because it is asleep. Shows what the
 * server or the last visit knows of it.
 */

import { createResource, Show } from "solid-js";
import { HoodLink } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Creature } from "../../../components/creature/creature.tsx";
import { type FoundLooks, findElsewhere } from "./find-elsewhere.ts";
import { isCharacterKnown } from "./known-character.ts";

/** @param props.name any text, because it comes from the address. */
export const UnknownNara = (props: { readonly name: string }) => {
  const { client, now } = usePage();
  const texts = useTexts("profile");
  const { character, timeAgo } = useTexts("common");
  const [found] = createResource(
    () => props.name,
    (name) => findElsewhere(name, client),
  );
  /** Nobody knows whether a nara of the last visit is still online. */
  const isAwake = ({ isOnline }: FoundLooks): boolean =>
    isOnline && found()?.seenAtMs === undefined;
  const whereItIs = ({ name, isOnline }: FoundLooks): string => {
    const seenAtMs = found()?.seenAtMs;
    if (seenAtMs === undefined) return isOnline ? texts.onlineButNotMet : texts.asleep(name);
    const ago = timeAgo(now(), seenAtMs);
    return isOnline ? texts.wasOnline(ago) : texts.wasAsleep(ago);
  };
  return (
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
              <Creature looks={nara()} asleep={!isAwake(nara())} />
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
        <HoodLink tab="events" name={props.name}>
          {texts.heardOfIt}
        </HoodLink>
      </Show>
    </Show>
  );
};
