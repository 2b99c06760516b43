/** The file with the credits and licences, which the build writes into each of its folders. */
export const licenceFile = "licences.txt";
