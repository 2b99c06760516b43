/** A simulated server with a post office, and people who open and close their pages. */
import type { DeviceStore } from "../../src/nara/base/device-store.ts";
import type { Outcome } from "../../src/nara/base/outcome.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createMemoryDevice } from "../../src/nara/testing/memory-device.ts";
import { openPostOffice, type PostOfficeParts } from "../../src/server/residents/post-office.ts";
import { createMemoryStore } from "../../src/server/store/memory-store.ts";
import { createNetwork, type Network } from "./network.ts";

type JoinOptions = NonNullable<Parameters<Network["join"]>[1]>;

/** Its keys are real, because mail is sealed for them. */
export async function startPostNetwork(parts: Partial<PostOfficeParts> = {}) {
  const network = createNetwork({ meshLatencyMs: 20 });
  const { clock } = network;
  const store = parts.store ?? createMemoryStore(clock);
  const postOffice = openPostOffice({ ...parts, store });
  const guides = ["resident-0", "resident-1"].map(
    (name) => createNetwork().join(name, { startsLater: true }).runtime.me,
  );
  const residents = guides.map(({ name }, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 1}`, guides, extraServices: [postOffice()] }),
  );
  await clock.pass({ seconds: 10 });
  const devices = new Map<string, DeviceStore>();
  let pages = 0;

  /** Lets a few seconds pass while a command runs. */
  const during = async <Result>(work: Promise<Result>, seconds = 2): Promise<Result> =>
    (await Promise.all([work, clock.pass({ seconds })]))[0];

  return {
    ...{ ...network, store, residents, during },
    /** Each name has its own device. */
    async open(name: string, options: JoinOptions = {}): Promise<Nara> {
      const deviceStore = devices.get(name) ?? createMemoryDevice();
      devices.set(name, deviceStore);
      pages += 1;
      const meshIp = `100.64.${1 + (pages >> 8)}.${pages & 255}`;
      const nara = network.join(name, {
        meshIp,
        guides,
        deviceStore,
        device: `${name} ${pages}`,
        ...options,
      });
      await clock.pass({ seconds: 10 });
      return nara;
    },
    close: (nara: Nara) => during(nara.stop(), 3),
    /** The value of a command. @throws if it is refused */
    async done<Value>(command: Promise<Outcome<Value>>, seconds = 2): Promise<Value> {
      const outcome = await during(command, seconds);
      if (!outcome.ok) throw new Error(outcome.refusal);
      return outcome.value;
    },
  };
}
