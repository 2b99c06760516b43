import { describeFailover } from "./failover-scenario.ts";

describeFailover({ villages: 4, villageSize: 4, signal: "SIGSTOP", waitsForBoot: true });
