import { describeFailover } from "./failover-scenario.ts";

describeFailover({ villages: 4, villageSize: 2, signal: "SIGSTOP", waitsForBoot: true });
