import { expect, test } from "vitest";
import { createMemoryDevice } from "../app/testing/memory-device.ts";
import { local, projection, type ServiceContext, service, text } from "./index.ts";
import { createTestNetwork } from "./testing.ts";

const poke = local("poke", text);

test("every exception of a program's code is logged as it was thrown", async () => {
  const places = ["listener", "watcher", "tracer", "handler", "timer", "view", "reducer", "stop"];
  const errors = new Map(places.map((place) => [place, new Error(place)]));
  const fail = (place: string) => (): never => {
    throw errors.get(place);
  };
  const setup = (nara: ServiceContext) => {
    nara.on(poke, fail("handler"));
    return {
      views: { clumsy: fail("view") },
      start() {
        nara.emit(poke, "");
        nara.after(1, fail("timer"));
        nara.viewChanged();
      },
      stop: fail("stop"),
    };
  };
  const services = [
    service({ name: "clumsy", messages: [poke], setup }),
    projection({ name: "count", initial: () => 0, apply: fail("reducer") }),
  ];
  const network = createTestNetwork();
  const nara = network.create({ services }).on("neighbour", fail("listener"));
  nara.watch("plaza", fail("watcher"));
  nara.trace(fail("tracer"));
  await network.run(nara.start());
  await network.join();
  await network.run(nara.stop());

  const logged = network.log.filter(({ level }) => level === "error").map(({ error }) => error);
  expect(new Set(logged)).toEqual(new Set(errors.values()));
  for (const error of errors.values()) expect(logged).toContain(error);
});

test("the exceptions of a service's start and of a device are logged as they were thrown", async () => {
  const [startError, deviceError] = [new Error("start"), new Error("device")];
  const setup = () => ({ start: () => Promise.reject(startError) });
  const network = createTestNetwork();
  const broken = network.create({ services: [service({ name: "broken", setup })] });
  await expect(network.run(broken.start())).rejects.toMatchObject({ cause: startError });
  await network.join({
    device: { ...createMemoryDevice(), write: () => Promise.reject(deviceError) },
  });
  for (const error of [startError, deviceError])
    expect(network.log.map((line) => line.error)).toContain(error);
});
