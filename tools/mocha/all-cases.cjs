// Makes properties draw all their cases. A script of package.json cannot set a variable in every shell.
process.env.PROPERTY_FACTOR ??= '1';
