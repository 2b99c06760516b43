/** Marks a guest whose browser stores nothing, so that its reader cannot return as that nara. */
import { struct } from "../../nara/codec/go-types.ts";
import { meshRequest } from "../../nara/runtime/message-patterns.ts";
import { service } from "../../nara/runtime/service.ts";

/** Nobody sends it. The server finds its kind among the extensions in the guest's signed Status. */
export const transientGuest = meshRequest("guest:transient", struct({}), {
  perMinute: 1,
  maxAgeMs: 60_000,
});

export const transientGuestService = service({
  name: "transient-guest",
  setup(nara) {
    nara.on(transientGuest, () => {});
    return {};
  },
});
