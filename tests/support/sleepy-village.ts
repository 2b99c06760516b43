/** A simulated server whose visitors run the app, and are rarely online together. */
import { type AppNara, createAppNara } from "../../src/app/app-nara.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import { ownCloutService } from "../../src/app/services/own-clout/own-clout.ts";
import { defaultPreferences } from "../../src/nara/identity/preferences.ts";
import type { SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import { createServer } from "../sim/fuzz/server.ts";
import { linkQuality } from "../sim/fuzz/testbed.ts";
import { createWorld } from "../sim/world.ts";
import { browserHost } from "./lively-village.ts";

export async function openSleepyVillage(seed: number | string, residentCount = 3) {
  const world = createWorld({ seed, mallory: false, linkQuality });
  const { clock } = world;
  const server = createServer(world, { residentCount, plaza: "own", entertains: true });
  server.start();
  await clock.pass({ seconds: 30 });

  /** Lets time pass until the work is done. */
  const during = async <Value>(work: Promise<Value>, seconds = 12): Promise<Value> =>
    (await Promise.all([work, clock.pass({ seconds })]))[0];

  return {
    world,
    clock,
    server,
    during,
    /** Adds a person whose page is closed. No device stores anything, so every visit is on a new one. */
    addPerson: (name: string, nickname = ""): SimulatedNara =>
      server.addPage(name, (deps) => {
        const preferences = { ...defaultPreferences, nickname, teasesOthers: false };
        return createAppNara({ ...deps, hpke, host: browserHost, preferences });
      }),
    /** Opens a person's page, and waits until it has caught up. */
    async open(person: SimulatedNara): Promise<AppNara> {
      person.start();
      const page = person.instance() as AppNara;
      page.runtime.apiOf(ownCloutService).follow(undefined);
      await clock.pass({ seconds: 20 });
      return page;
    },
    close: (person: SimulatedNara): Promise<void> => during(person.leave(), 5),
    /** Stops the server gracefully, and starts it again after some hours. */
    async restartServer(hours = 0): Promise<void> {
      await during(server.leave(), 5);
      await clock.pass({ hours });
      server.start();
      await clock.pass({ seconds: 30 });
    },
  };
}

export type SleepyVillage = Awaited<ReturnType<typeof openSleepyVillage>>;
