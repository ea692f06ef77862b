/* Attacks on nodes: which validators attack, and how their messages change. */
#ifndef LAB_ATTACKERS_H
#define LAB_ATTACKERS_H

#include "lab.h"

void attackers_start(struct lab *lab);
/* The delay of a slow leader that just keeps its view. */
sim_time attackers_auto_delay_ns(const struct scenario *scenario);
/* Divides the honest members into the attacks' groups anew. */
void attackers_regroup(struct lab *lab);
/* Gives the attacks on blocks to the instance of the protocol that this node belongs to. */
void attackers_take_seat(struct lab *lab, const struct node *seat);
/* The validator's attacks forget their messages and views, which the next member set would not accept. */
void attackers_leave_set(struct lab *lab, uint32_t validator);
/* Lets attackers change a command before it is submitted. Only called where lab->attacks.alter_commands. */
void attackers_alter(struct lab *lab, struct command *command);
/* A validator has begun to lead: an attack on `leader` may begin. */
void attackers_new_leader(struct lab *lab);

/* Does an attack read or drop incoming messages? Then attackers_receive is called instead of the protocol's handler. */
bool attackers_intercept(const struct lab *lab);
void attackers_receive(struct node *node, const struct message *message);
/* Does the node ignore the request in this message, or one of the batch whose digest it offers? */
bool attackers_censor(const struct node *node, const struct message *message);

/* Attackers that act together: mining pools, plots against checkpoints, and groups of validators that receive
 * different versions. */

/* Schedules an attack that has `mine` or `plot`. `attackers`: by validator. */
void pools_start(struct lab *lab, const struct plugin_value *attack, const bool *attackers);
/* Does the attack give each group of validators the version of a report that is meant for it? */
bool attackers_follow_lies(const struct lab *lab, const struct attack *attack, const void *settings);
/* Fills in each validator's group, as the scenario names it or by default. VERSION_GIVEN: none. */
void attackers_groups(const struct lab *lab, const struct attack *attack, const void *settings, uint32_t *group);

/* Validators that run twice under one identity. These functions stand in for the protocol's handlers where there are
 * some. */

void twins_start(struct lab *lab);
void twins_finish(struct lab *lab);
bool twins_may_send(const struct lab *lab, const struct node *node, uint32_t to, const struct message *message);
void twins_receive(struct node *node, const struct message *message);
void twins_timer(struct node *node, unsigned timer);
void twins_restart(struct node *node);
void twins_start_node(struct node *node);
/* A step of the scenario. Each twin takes it if it can; validators without a twin take it as usual. */
bool twins_step(struct node *node, enum protocol_step step, const struct protocol_step_argument *argument);

#endif
