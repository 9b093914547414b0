# A home, which remembers settled names.
knack init
