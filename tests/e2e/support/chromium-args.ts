/**
 * Chromium honours only the last `--disable-features`, so ours must repeat those of Playwright's
 * that matter to the tests.
 */
const disabledByPlaywright = [
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "TcpPortRandomizationWin",
];

/** Even a headless window preloads these, which costs a second of CPU time for each context. */
const addressBarPopups = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup"];

/**
 * Returns Chromium's command-line arguments for tests.
 * @param thirdPartyStorage whether a cross-site iframe has no storage, or one for each website
 */
export function chromiumArgs(thirdPartyStorage: "denied" | "partitioned"): string[] {
  const disabled = [...disabledByPlaywright, ...addressBarPopups];
  if (thirdPartyStorage === "denied") disabled.push("ThirdPartyStoragePartitioning");
  return [
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    `--disable-features=${disabled.join()}`,
  ];
}
