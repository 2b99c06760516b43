/** Whether a host name means the device itself. On another device it leads nowhere. */
export const isOnlyOnThisComputer = (hostname: string): boolean =>
  /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/.test(hostname);
