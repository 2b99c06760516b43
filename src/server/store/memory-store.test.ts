import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryStore } from "./memory-store.ts";
import { storeAcceptance } from "./store-acceptance.ts";

storeAcceptance("memory", async () => {
  const clock = createVirtualClock();
  return { store: createMemoryStore(clock), pass: clock.advance };
});
