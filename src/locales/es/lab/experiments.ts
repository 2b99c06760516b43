import type * as english from "../../en/lab/experiments.ts";

export const experiments: typeof english.experiments = {
  title: "Experimentos",
  freePlay: "Modo libre",
  invitation:
    "Cada criatura es un nara: un pequeño programa que solo sabe lo que le cuentan los demás. Seis experimentos breves muestran cómo funciona.",
  startFirst: "Empezar el primero",
  naraCount: "Naras",
  newNetwork: "Nueva red",
  next: "Siguiente experimento",
  startOver: "Volver a empezar",
  completed: "completado",
  progress: (step, count) => `Paso ${step} de ${count}`,
  warmingUp: "Esperando a que los naras se conozcan…",
  paused: "En pausa. Reanuda para continuar.",
  abandoned: "La simulación se ha salido del guion. Sigue explorando o vuelve a empezar.",
};

export const stories: typeof english.stories = {
  rumour: {
    title: "Corre un rumor",
    steps: [
      {
        text: () => "Sigue un evento por la red.",
        button: "Empezar",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion: () => "Llegó a todos.",
  },
  partition: {
    title: "Divide la red",
    steps: [
      {
        text: () => "Sigue un evento por la red.",
        button: "Empezar",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion: () => "Llegó a todos.",
  },
  crash: {
    title: "Caer y recordar juntos",
    steps: [
      {
        text: () => "Sigue un evento por la red.",
        button: "Empezar",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion: () => "Llegó a todos.",
  },
  opinions: {
    title: "Un evento, varias opiniones",
    steps: [
      {
        text: () => "Sigue un evento por la red.",
        button: "Empezar",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion: () => "Llegó a todos.",
  },
  memory: {
    title: "Sin memoria",
    steps: [
      {
        text: () => "Sigue un evento por la red.",
        button: "Empezar",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion: () => "Llegó a todos.",
  },
  forgery: {
    title: "Atrapa a un mentiroso",
    steps: [
      {
        text: () => "Sigue un evento por la red.",
        button: "Empezar",
        waiting: "Esperando a que llegue a todos…",
      },
    ],
    conclusion: () => "Llegó a todos.",
  },
};
