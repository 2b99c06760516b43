/**
 * Greets the village as soon as the plaza opens, because a person is waiting for the neighbours.
 *
 * The random delay before a hey_there protects a broker from a crowd. A server with residents already
 * admits arrivals at its own pace (relay/admission/arrival-queue.ts), also in its website villages. The
 * delay remains on any other broker, and after a lost connection, when everybody returns together.
 */
import { builtInService } from "../../nara/runtime/service.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";

export const arrivalService = builtInService({
  name: "first-hey-there",
  // Presence must hear of the open plaza first.
  needs: { presence: presenceService },
  setup(nara) {
    let hasArrived = false;
    nara.plaza.onOpen(() => {
      if (!hasArrived && nara.mesh.hasResidents()) nara.heyThereNeeded.notify();
      hasArrived = true;
    });
    return {};
  },
});
