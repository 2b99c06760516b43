import { expect, test } from "vitest";
import { createTransport } from "./transport-mode.ts";

function setUp(initialAddress: string | undefined) {
  let address = initialAddress;
  let addressChanged = (): void => {};
  const transport = createTransport({
    chosen: "auto",
    address: () => address,
    onAddressChange(listener) {
      addressChanged = listener;
      return () => {};
    },
  });
  const modes: string[] = [];
  transport.onChange(() => modes.push(transport.mode()));
  const move = (to: string | undefined): void => {
    address = to;
    addressChanged();
  };
  return { transport, modes, move };
}

test("the mode auto means hybrid with an address, and mqtt without one", () => {
  const { transport, modes, move } = setUp(undefined);
  expect(transport.mode()).toBe("mqtt");
  move("100.64.0.1");
  move("100.64.0.2");
  expect(transport.mode()).toBe("hybrid");
  move(undefined);
  expect(modes).toEqual(["hybrid", "mqtt"]);
});

test("a chosen mode does not depend on the address, and listeners only get changes", () => {
  const { transport, modes, move } = setUp("100.64.0.1");
  transport.choose("hybrid");
  move(undefined);
  expect(modes).toEqual([]);
  transport.choose("gossip");
  transport.choose("gossip");
  transport.choose("auto");
  expect(modes).toEqual(["gossip", "mqtt"]);
  expect(transport.chosen()).toBe("auto");
});
