import { describeFailover } from "./failover-scenario.ts";

describeFailover({ villages: 2, villageSize: 2, signal: "SIGKILL", waitsForBoot: false });
