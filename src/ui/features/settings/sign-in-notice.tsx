/** Confirms a sign-in, and says whether the nara's data has come with it. */

import { Show } from "solid-js";
import type { SyncState } from "../../../app/services/user-data/device-sync.ts";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { useTexts } from "../../context/display-context.ts";
import { type CompletedSignIn, usePage } from "../../context/page-context.ts";
import { LinkButton } from "../../navigation/navigation.tsx";

const dataBySyncState: Record<SyncState, keyof Catalogue["devices"]["signedIn"]["data"]> = {
  synced: "here",
  // The quota stops only uploads.
  quota: "here",
  syncing: "pending",
  waiting: "pending",
  offline: "pending",
  incomplete: "partial",
  empty: "none",
  off: "none",
  unsupported: "none",
};

export const SignInNotice = () => {
  const { client, names, lastSignIn } = usePage();
  const [signIn, setSignIn] = lastSignIn;
  const texts = useTexts("devices").signedIn;
  const { dismiss } = useTexts("notices");
  const { view } = client;
  const textOf = ({ nickname, source, error }: CompletedSignIn): string => {
    const name = names.bareName({
      name: view.me.name,
      nickname: view.preferences.nickname || nickname,
    });
    if (source === "guest") return texts.adopted(name);
    const isUploading = view.sync.state === "syncing" && view.sync.syncedAtMs !== undefined;
    const data = dataBySyncState[isUploading ? "synced" : view.sync.state];
    return `${texts.as(name)} ${error ?? (source === "backup" ? texts.restored : texts.data[data])}`;
  };
  return (
    <Show when={signIn()?.naraId === view.me.id && !view.ownName.refusal && signIn()}>
      {(completed) => (
        <p class="notice" role="alert">
          <span>{textOf(completed())}</span>{" "}
          <LinkButton onClick={() => setSignIn(undefined)}>{dismiss}</LinkButton>
        </p>
      )}
    </Show>
  );
};
