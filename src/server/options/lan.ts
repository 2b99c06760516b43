/** `--lan`: the addresses at which a phone in the same network reaches this machine. */
import type { NetworkInterfaceInfo } from "node:os";

export type MachineAddress = Pick<NetworkInterfaceInfo, "address" | "family" | "internal">;

/** Routers at home use 192.168 or 10. An address in 172 is mostly a bridge of Docker or a virtual machine. */
const likeliestFirst = [/^192\.168\./, /^10\./, /^172\./, /./];

/** The IPv4 addresses that other machines can call, the likeliest first. */
export function lanAddressesOf(addresses: readonly MachineAddress[]): readonly string[] {
  const rankOf = (address: string): number =>
    likeliestFirst.findIndex((range) => range.test(address));
  return addresses
    .filter(({ family, internal }) => family === "IPv4" && !internal)
    .map(({ address }) => address)
    .toSorted((one, other) => rankOf(one) - rankOf(other));
}
