import type { flairTexts } from "../en/flair.ts";

export const flair: typeof flairTexts = {
  topic: "flair",
  legend: "Significado de las insignias",
  marks: {
    "🧑‍🚀": "tiene el nombre de su máquina",
    "🍓": "vive en una Raspberry Pi",
    "❄️": "vive en NixOS",
    "🐳": "vive en un clúster de contenedores",
    "🪟": "vive en un navegador",
    "📱": "vive en un teléfono o una tableta",
    "🧓": "el mayor de todos los presentes",
    "👑": "cree que es el mayor de su barrio",
    "🐤": "el más joven de todos los presentes",
    "🐦": "cree que es el más joven de su barrio",
    "🔁": "nadie de aquí se ha reiniciado más veces",
    "🤔": "aún no sabe qué edad tiene",
    "💬": "tiene ganas de hablar",
    "📈": "su máquina está ocupada",
    "🆒": "su máquina está desocupada",
    "👶": "despierto desde hace menos de seis horas",
    "📡": "se despertó hace menos de dos minutos",
    "🌙": "tiene horas de silencio",
    "👤": "su alma se creó para otro nombre",
  },
  gemstone: "su alma se creó para su nombre",
  liking: "lo que le gusta",
};
