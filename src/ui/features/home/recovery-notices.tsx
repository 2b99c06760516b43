/** The home page's ways into recovery: signing in for the owner of a newborn, and the one-time offer of a passkey or link. */
import { createResource, Show } from "solid-js";
import { Link, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";

export const RecoveryOffer = () => {
  const { client } = usePage();
  const { view } = client;
  const texts = useTexts("devices").offer;
  const { open } = useViews();
  const [isLaterDay] = createResource(async () => {
    const visit = await client.ask("last-visit", {});
    const midnightMs = new Date(client.nowMs()).setHours(0, 0, 0, 0);
    return visit.ok && visit.value !== null && visit.value.endedAtMs < midnightMs;
  });
  const isLocalOnly = (): boolean => view.sync.state === "off" || view.sync.state === "unsupported";
  const isOffered = (): boolean => {
    const { passkeys, hasLink, isOfferClosed } = view.recoveryKeys;
    // Before the first sync, this device cannot know whether another one has made the offer.
    const isUpToDate =
      view.sync.syncedAtMs !== undefined || view.sync.state === "empty" || isLocalOnly();
    const isDue = view.friends.all.length > 0 || isLaterDay() === true;
    return isUpToDate && isDue && !isOfferClosed && !hasLink && passkeys === 0;
  };
  // If this cannot be stored, the offer stays, and the storage notice says why.
  const close = (): void => void client.ask("closeRecoveryOffer", []);
  const accept = (): void => {
    close();
    if (isLocalOnly()) open("settings", "", "?backup");
    else open("recovery");
  };
  return (
    <Show when={isOffered()}>
      <p class="notice">
        {texts.why}{" "}
        <button type="button" class="link" onClick={accept}>
          {isLocalOnly() ? texts.saveBackup : texts.setUp}
        </button>{" "}
        <button type="button" class="link" onClick={close}>
          {texts.decline}
        </button>
      </p>
    </Show>
  );
};

export const SignInLink = () => {
  const { sync } = usePage().client.view;
  const { signIn } = useTexts("devices");
  // A device that has just signed in has no user data until its first sync ends.
  const isNewborn = (): boolean => !sync.hasUserData && sync.state !== "syncing";
  return (
    <Show when={isNewborn()}>
      <p class="sign-in-offer">
        <Link view="signIn" class="link">
          {signIn.title}
        </Link>
      </p>
    </Show>
  );
};
