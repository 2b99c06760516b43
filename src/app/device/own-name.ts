/**
 * Follows the server's decision about the nara's name, and tells the user about it. If the name is
 * taken, asks the host for another one, provided that the name was never established or that the
 * user has already replaced it elsewhere (docs/explanation/relay.md).
 */
import type { MeshTransport } from "../../nara/base/ports.ts";
import { service } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import type { NameRefusal } from "../../tunnel/handshake.ts";
import { isProvisional, markEstablished } from "../services/established-name.ts";
import { userDataService } from "../user-data/user-data.ts";

export interface OwnNameView {
  /** Why the server does not grant the name. `taken` waits for the user's decision. */
  readonly refusal: NameRefusal | undefined;
  /** The name that the nara has had to give up, until the user dismisses the notice. */
  readonly formerName: string | undefined;
}

/** What the tunnel to the server says about the nara's name. */
interface NameDecision extends Pick<MeshTransport, "unreachableReason" | "onChange"> {
  nameRefusal(): NameRefusal | undefined;
  /** If the name is taken, returns the next name that the nara's key already owns, if any. */
  ownedName(): string | undefined;
}

/** A local value of the user data, which stays with the key when the name changes. */
const takenNameKey = "taken name";

/** @param replaceName resolves when the host has replaced this nara, or has failed to */
export const ownNameService = (
  tunnel: NameDecision,
  replaceName: (ownedName?: string) => Promise<unknown>,
) =>
  service({
    name: "own-name",
    needs: { userData: userDataService },
    setup(nara, { userData }) {
      const { me } = nara;
      let refusal: OwnNameView["refusal"];

      const storeTakenName = (name: string | undefined) =>
        userData
          .update((transaction) => transaction.setLocal(takenNameKey, name))
          .finally(nara.viewChanged);

      const followTunnel = async (): Promise<void> => {
        const ownedName = tunnel.ownedName();
        if (tunnel.unreachableReason() === undefined) await markEstablished(userData, me.name);
        else if (ownedName !== undefined) {
          await storeTakenName(me.name);
          await replaceName(ownedName);
        } else if (tunnel.nameRefusal() === "taken" && refusal !== "taken") {
          // Without this record, the next nara could not tell the user about the change.
          const stored = await storeTakenName(me.name);
          if (stored.ok && (await isProvisional(userData, me.name))) await replaceName();
        }
        refusal = tunnel.nameRefusal();
        nara.viewChanged();
      };

      const view = (): OwnNameView => {
        const takenName = userData.local.get(takenNameKey);
        return { refusal, formerName: takenName === me.name ? undefined : takenName };
      };

      return {
        start() {
          tunnel.onChange(() => void followTunnel());
          void followTunnel();
        },
        views: { ownName: view },
        commands: {
          dismissFormerName: command({
            takes: [],
            sends: false,
            run: () => storeTakenName(undefined),
          }),
        },
      };
    },
  });
