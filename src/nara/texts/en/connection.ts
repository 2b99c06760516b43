/** Why a nara is not connected to the plaza or to the mesh. The page shows these after other words. */
export const connectionTexts = {
  offPlaza: "you chose not to use the plaza",
  /** @param code CONNACK return code of MQTT 3.1.1 (§3.2.2.3) */
  refused: (code: number): string =>
    connackReasons[code] ?? `the plaza refused the connection (code ${code})`,
  noBroker: (untranslatedDetail: string): string =>
    untranslatedDetail === "" ? connackReasons[3] : `${connackReasons[3]}: ${untranslatedDetail}`,
  nobodyAnswers: (address: string) => `nobody answers at ${address}`,
  timeout: (address: string) => `no answer in time from ${address}`,
  silentPlaza: "the plaza stopped answering",
  goingAway: "the plaza's server is going away",
  restarting: (untranslatedDetail: string) =>
    untranslatedDetail || "the plaza's server is restarting",
  closedByPlaza: (untranslatedDetail: string) => untranslatedDetail,
  lost: (untranslatedDetail: string) =>
    `the connection to the plaza was lost${untranslatedDetail && ` (${untranslatedDetail})`}`,
  noMesh: (untranslatedDetail: string) => untranslatedDetail,
};

const connackReasons = [
  undefined,
  "the plaza does not speak MQTT 3.1.1",
  "the plaza does not accept this name",
  "the server cannot reach its broker",
  "wrong user or password",
  "the plaza does not let us in: user or password missing or wrong",
] as const;
